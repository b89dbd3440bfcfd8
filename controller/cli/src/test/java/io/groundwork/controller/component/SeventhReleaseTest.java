package io.groundwork.controller.component;

import io.groundwork.controller.fixture.ReleasedSamples;
import java.nio.file.Path;

/** Reads what version 1.6.0 left on a host whose broker listens on all interfaces. */
class SeventhReleaseTest extends SixthReleaseTest {
  @Override
  Path node() {
    return ReleasedSamples.ofSeventhRelease("node1");
  }

  @Override
  String version() {
    return "1.6.0";
  }

  @Override
  String asReleased(String text) {
    return text;
  }
}
