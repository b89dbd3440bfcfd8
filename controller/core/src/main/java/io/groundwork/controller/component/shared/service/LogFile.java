package io.groundwork.controller.component.shared.service;

/**
 * Describes the log file that a service writes in addition to its journal.
 *
 * @param path absolute
 * @param megabytes size at which the file is rotated
 * @param kept how many rotated files are kept
 */
public record LogFile(String path, int megabytes, int kept) {

  /**
   * Returns the log file of a service: rotated at 50 MB, ten files kept, so about half a gigabyte
   * in total.
   */
  public static LogFile of(String service) {
    return new LogFile("/var/log/" + service + "/server.log", 50, 10);
  }
}
