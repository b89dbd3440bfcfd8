package io.groundwork.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.FirewallDetector.FirewallZone;
import io.groundwork.agent.node.FirewallDetector.PacketRules;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Finds rules that reject all other traffic in the output of nft, iptables and firewall-cmd. */
class PacketRulesTest {

  @Test
  void aDropPolicyBlocksAll() {
    String rules =
        """
        table inet filter {
        \tchain input {
        \t\ttype filter hook input priority filter; policy drop;
        \t\tiif "lo" accept
        \t}
        }
        """;
    assertThat(PacketRules.nftables(rules)).isEqualTo("policy drop in inet filter input");
  }

  @Test
  void aDropRuleWithoutConditionBlocksAll() {
    String rules =
        """
        table ip filter {
        \tchain INPUT {
        \t\ttype filter hook input priority filter; policy accept;
        \t\ttcp dport 22 accept
        \t\tcounter packets 12 bytes 720 reject with icmp type host-prohibited
        \t}
        }
        """;
    assertThat(PacketRules.nftables(rules)).contains("reject with").endsWith("ip filter INPUT");
  }

  @Test
  void conditionalRulesDoNotBlockAll() {
    String rules =
        """
        table ip filter {
        \tchain KUBE-FIREWALL {
        \t\tcounter packets 0 bytes 0 drop
        \t}
        \tchain INPUT {
        \t\ttype filter hook input priority filter; policy accept;
        \t\tmeta mark & 0x8000 == 0x8000 counter packets 0 bytes 0 drop
        \t\tjump KUBE-FIREWALL
        \t}
        \tchain FORWARD {
        \t\ttype filter hook forward priority filter; policy drop;
        \t}
        }
        """;
    assertThat(PacketRules.nftables(rules)).isEmpty();
  }

  @Test
  void theFinalRejectRuleOfCentOs7BlocksAll() {
    String rules =
        """
        -P INPUT ACCEPT
        -A INPUT -p tcp -m state --state NEW -m tcp --dport 22 -j ACCEPT
        -A INPUT -j REJECT --reject-with icmp-host-prohibited
        """;
    assertThat(PacketRules.iptables(rules)).contains("-A INPUT -j REJECT");
    assertThat(PacketRules.iptables("-P INPUT ACCEPT\n-A INPUT -s 10.0.0.9/32 -j DROP\n"))
        .isEmpty();
    assertThat(PacketRules.iptables("-P INPUT DROP\n")).isEqualTo("'-P INPUT DROP'");
  }

  @Test
  void zonesOfAllFirewalldVersionsAreParsed() {
    String text =
        """
        block
          target: %%REJECT%%
          rich rules:\s

        docker (active)
          target: ACCEPT
          rich rules:\s

        public (default, active)
          target: default
          interfaces: eth0
          rich rules:\s
        \trule family="ipv4" source address="10.0.0.1" accept
        \trule family="ipv6" port port="1" protocol="tcp" accept
        """;
    assertThat(FirewallZone.parse(text))
        .containsEntry("block", new FirewallZone(false, false, List.of()))
        .containsEntry("docker", new FirewallZone(true, true, List.of()))
        .containsEntry(
            "public",
            new FirewallZone(
                true,
                false,
                List.of(
                    "rule family=\"ipv4\" source address=\"10.0.0.1\" accept",
                    "rule family=\"ipv6\" port port=\"1\" protocol=\"tcp\" accept")));
  }
}
