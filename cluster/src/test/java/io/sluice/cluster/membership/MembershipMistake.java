/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

/** What a simulated node or controller does wrong on purpose. Each changes what the real rules are told. */
enum MembershipMistake {
    NONE,
    THE_FLAG_BEATS_THE_STORED_SET,
    CHANGES_ARE_NOT_STORED,
    A_CHANGE_STARTS_BEFORE_THE_LAST_IS_IN_FORCE,
    SUPPORT_COUNTS_AT_ANY_VERSION,
    A_NODE_WITHOUT_DATA_SUPPORTS_AT_ONCE,
    ONLY_MEMBERS_PASS_SETS_ON,
    MEMBERS_DO_NOT_REPEAT_THEIR_SET,
    DOWNING_KEEPS_THE_SET_OF_THE_START,
    A_JOIN_IS_NEVER_GIVEN_UP,
    HALF_OF_THE_VOTERS_STOP,
    A_RETURNING_VOTER_BREAKS_NO_TIE,
    A_MINORITY_LOOKS_FOR_NO_OTHER_CLUSTER
}
