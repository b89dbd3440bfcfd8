package io.groundwork.probe.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.probe.client.QueryDeadline;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Asks simulated controllers that know only the requests of Kafka 3.3. */
class StaticQuorumReaderTest {
  private static final PartitionData FOLLOWER =
      new PartitionData().setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());

  private final List<ServerSocket> sockets = new ArrayList<>();

  @AfterEach
  void stopControllers() throws IOException {
    for (ServerSocket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void theActiveControllerAnswersWhileAnotherHangs() throws Exception {
    PartitionData active =
        new PartitionData()
            .setLeaderId(2)
            .setCurrentVoters(List.of(replica(1, 9700), replica(2, 10_000), replica(3, -1)));
    String servers = String.join(",", address(listen()), controller(FOLLOWER), controller(active));

    Answer.Quorum quorum = StaticQuorumReader.read(servers, new QueryDeadline(60_000));

    assertThat(quorum.leader()).isEqualTo(2);
    assertThat(quorum.voters())
        .extracting(QuorumMember::id, QuorumMember::millisBehind)
        .containsExactly(tuple(1, 300L), tuple(2, 0L), tuple(3, -1L));
  }

  @Test
  void withoutAnActiveControllerEachOneIsExplained() throws Exception {
    ServerSocket closed = listen();
    String follower = controller(FOLLOWER);
    closed.close();

    assertThatThrownBy(() ->
            StaticQuorumReader.read(address(closed) + "," + follower, new QueryDeadline(60_000)))
        .hasMessageContainingAll(address(closed) + " no connection", follower + " not active");
  }

  private static ReplicaState replica(int id, long caughtUp) {
    return new ReplicaState().setReplicaId(id).setLastCaughtUpTimestamp(caughtUp);
  }

  private ServerSocket listen() throws IOException {
    ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    sockets.add(socket);
    return socket;
  }

  private static String address(ServerSocket socket) {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  private String controller(PartitionData state) throws IOException {
    ServerSocket socket = listen();
    Thread thread = new Thread(() -> serve(socket, state));
    thread.setDaemon(true);
    thread.start();
    return address(socket);
  }

  private static void serve(ServerSocket server, PartitionData state) {
    try (Socket socket = server.accept()) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      while (true) {
        RequestHeader request = RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
        ResponseHeader header = request.toResponseHeader();
        ByteBuffer bytes =
            RequestUtils.serialize(
                header.data(),
                header.headerVersion(),
                answer(request, state),
                request.apiVersion());
        out.writeInt(bytes.remaining());
        out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
      }
    } catch (EOFException | SocketException e) {
      // The client or the test has ended.
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Message answer(RequestHeader request, PartitionData state) {
    if (request.apiKey() != ApiKeys.API_VERSIONS) {
      return new DescribeQuorumResponseData()
          .setTopics(List.of(new TopicData().setPartitions(List.of(state))));
    }
    ApiVersionsResponseData versions = new ApiVersionsResponseData();
    versions
        .apiKeys()
        .add(new ApiVersion().setApiKey(ApiKeys.DESCRIBE_QUORUM.id).setMaxVersion((short) 1));
    return versions;
  }
}
