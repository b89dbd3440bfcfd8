/**
 * Says what state each member of a cluster is in, and which command comes next.
 *
 * <ol>
 *   <li>{@link MemberReader} gives each member one {@link MemberState}. A member that listens costs
 *       nothing beyond the facts. Only if one is stopped does the reader check the disks and logs.
 *   <li>{@link ComponentMembers} holds these states for one component, and says whether it serves
 *       without some of its members. Voters count, whether they have a process of their own or not.
 *   <li>If the stopped and the unreachable voters together are more than a quorum can spare, the
 *       reader also searches the files of the stopped ones. Only this search, and only for the
 *       question whether the quorum is lost, finds the state {@code DAMAGED}. Elsewhere such a
 *       member is {@code STOPPED}, and its failed start names the files.
 *   <li>{@link NextCommand} leads from the states to advice, without asking a host. If the voters
 *       with data are no majority, that is {@code recover}. Otherwise it is {@code start} for the
 *       intact members, quorums first, and then {@code rebuild} for the members without data.
 * </ol>
 *
 * <p>An unreachable member does not count as one with data, nor as one without: only the operator
 * knows whether its machine returns. The states come from one reading of the facts, so a gate must
 * still prove what protects data. {@link AbsentQuorums} applies all this before a command waits for
 * a cluster that cannot answer.
 */
@NullMarked
package io.groundwork.controller.engine.members;

import org.jspecify.annotations.NullMarked;
