package io.groundwork.controller.component.shared.setting;

import io.groundwork.inventory.Host;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;

/** Changes single settings of a host, for states that the inventory does not describe. */
public final class SettingOverride {
  private SettingOverride() {}

  /**
   * Returns the host with another value for a setting of a component.
   *
   * @param field the name of the setting's field in its record
   */
  public static Host with(Host host, String component, String field, @Nullable Object value) {
    Record settings = host.settings(component, Record.class);
    RecordComponent[] fields = settings.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[fields.length];
    Object[] values = new Object[fields.length];
    try {
      for (int i = 0; i < fields.length; i++) {
        types[i] = fields[i].getType();
        values[i] =
            fields[i].getName().equals(field) ? value : fields[i].getAccessor().invoke(settings);
      }
      return host.with(component, settings.getClass().getConstructor(types).newInstance(values));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy the settings of " + component, e);
    }
  }
}
