package io.groundwork.agent.facts;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.HexFormat;
import java.util.List;

/** Reads the MAC address of the network card that has a given address. */
public final class MacAddress {
  private static final String REQUEST = "MAC address of ";

  private MacAddress() {}

  /** Returns the entry among the requested paths that has {@link #of} as its content. */
  public static String request(String address) {
    return REQUEST + address;
  }

  static boolean isRequest(String path) {
    return path.startsWith(REQUEST);
  }

  static Facts.FileFact answer(String request) {
    String mac = of(request.substring(REQUEST.length()));
    return new Facts.FileFact("other", 0, 0, "", mac, List.of(), false);
  }

  /** Returns it for an IP address or a name; empty if there is none, as behind NAT. */
  public static String of(String address) {
    try {
      NetworkInterface card = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
      byte[] mac = card == null ? null : card.getHardwareAddress();
      return mac == null ? "" : HexFormat.ofDelimiter(":").formatHex(mac);
    } catch (IOException e) {
      return ""; // The node does not have this address. Another check reports that.
    }
  }
}
