package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.load.LostMessagesError;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * A table in Debian's PostgreSQL that gets ten numbered rows a second, and the times at which they
 * arrive in the files of a sink. All hosts share this machine's clock.
 */
public final class NumberedRows {
  public static final String SINK_FILE = "/var/lib/kafka-connect/rows";

  private static final String NODE = "node1";
  private static final Pattern ARRIVAL = Pattern.compile("(\\d+) Struct\\{id=(\\d+),at=(\\d+)}");

  private static final String DATABASE =
      """
      cd /etc/postgresql/*/main
      # The slot of a worker that is cut off is free again when its sender has given up.
      printf '%s\\n' wal_level=logical "listen_addresses='*'" wal_sender_timeout=15s fsync=off >>postgresql.conf
      echo 'host shop shop 0.0.0.0/0 scram-sha-256' >>pg_hba.conf
      systemctl restart postgresql
      cd /
      runuser -u postgres -- psql -q -v ON_ERROR_STOP=1 <<'END'
      create role shop login replication;
      create database shop owner shop;
      \\c shop
      create table rows (id serial primary key, at bigint not null);
      alter table rows owner to shop;
      create publication shop for table rows;
      END
      """;

  private final Lab lab;
  private final List<String> workers;

  /** The first arrival of a row, in seconds since the epoch. */
  private record Arrival(long inserted, long arrived) {}

  public NumberedRows(Lab lab, List<String> workers) {
    this.lab = lab;
    this.workers = workers;
    lab.asRoot(NODE, DATABASE);
    lab.asRoot(
        NODE,
        """
        echo 'insert into rows (at) values (extract(epoch from now())) \\watch 0.1' >/srv/rows.sql
        systemd-run -q -u rows --uid postgres psql -q -o /dev/null -d shop -f /srv/rows.sql
        """);
    for (String worker : workers) {
      lab.asRoot(
          worker,
          """
          systemctl stop postgresql
          echo 'tail -s 0.2 -n +1 -F %s | while read -r row; do echo "$EPOCHSECONDS $row"; done >/srv/arrivals' >/srv/follow
          systemd-run -q -u arrivals bash /srv/follow
          """
              .formatted(SINK_FILE));
    }
  }

  public void setPassword(String password) {
    sql("alter role shop password '" + password + "'");
  }

  /** Returns the address of the worker that reads the database. */
  public String reader() {
    return sql("select host(client_addr) from pg_stat_replication");
  }

  private String sql(String statement) {
    return lab.asRoot(
        NODE, "cd /; runuser -u postgres -- psql -qAt -d shop -c \"" + statement + "\"");
  }

  /** Waits until the newest row has arrived, and fails if an earlier one is missing. */
  public void awaitAll() throws InterruptedException {
    long newest = Long.parseLong(sql("select max(id) from rows"));
    Instant end = Instant.now().plus(Duration.ofMinutes(2));
    Map<Long, Arrival> arrivals = arrivals();
    while (missing(arrivals, newest) > 0 && Instant.now().isBefore(end)) {
      Thread.sleep(500);
      arrivals = arrivals();
    }
    assertThat(arrivals).as("rows up to %d stand still", newest).containsKey(newest);
    LostMessagesError.throwIfAny(missing(arrivals, newest), "of " + newest + " rows");
  }

  /** Waits until the first row has arrived this often, and fails if it arrives more often. */
  public void awaitFirstRow(int times) throws InterruptedException {
    Instant end = Instant.now().plus(Duration.ofMinutes(1));
    while (firstRows() < times && Instant.now().isBefore(end)) {
      Thread.sleep(500);
    }
    assertThat(firstRows()).isEqualTo(times);
  }

  private int firstRows() {
    return workers.stream()
        .map(worker -> lab.asRoot(worker, "grep -cF '{id=1,' /srv/arrivals || true"))
        .mapToInt(Integer::parseInt)
        .sum();
  }

  private static long missing(Map<Long, Arrival> arrivals, long newest) {
    return LongStream.rangeClosed(1, newest).filter(id -> !arrivals.containsKey(id)).count();
  }

  /** Returns the longest time that a row inserted since then has taken to the sink. */
  public Duration longestWaySince(Instant start) throws InterruptedException {
    awaitAll();
    return Duration.ofSeconds(
        arrivals().values().stream()
            .filter(each -> each.inserted() >= start.getEpochSecond())
            .mapToLong(each -> each.arrived() - each.inserted())
            .max()
            .orElseThrow());
  }

  private Map<Long, Arrival> arrivals() {
    Map<Long, Arrival> arrivals = new HashMap<>();
    for (String worker : workers) {
      ARRIVAL
          .matcher(lab.asRoot(worker, "cat /srv/arrivals"))
          .results()
          .forEach(row ->
              arrivals.merge(
                  Long.valueOf(row.group(2)),
                  new Arrival(Long.parseLong(row.group(3)), Long.parseLong(row.group(1))),
                  BinaryOperator.minBy(Comparator.comparingLong(Arrival::arrived))));
    }
    return arrivals;
  }
}
