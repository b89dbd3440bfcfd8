package io.groundwork.controller.lab.release;

import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Installs the same clusters with version 1.2.0, which kept no records of hosts and data. */
@Tag(Suite.RELEASE)
@OnLab(value = LabState.BARE, eachTest = true)
class ThirdReleaseIT extends NoRestartScenarios {
  ThirdReleaseIT(Lab lab, @TempDir Path folder) {
    super(lab, folder);
  }

  @Override
  ReleasedVersion release() {
    return ReleasedVersion.V1_2_0;
  }
}
