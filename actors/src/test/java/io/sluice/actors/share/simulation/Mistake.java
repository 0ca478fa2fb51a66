/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.simulation;

/** A mistake that the simulation builds in, to show that its checks would find it. */
enum Mistake {
    NONE(""),
    /** A leader treats a write that has timed out as committed. */
    UNCONFIRMED_WRITE("was accepted"),
    /** The coordinator of the state answers writes that it then loses. */
    ANSWER_BEFORE_COMMIT("was accepted"),
    /** The end of an old session releases the records of the member's new one. */
    RELEASE_BY_MEMBER("two owners"),
    /** The end of a session takes back the deliveries that it had received. */
    UNCOUNTED_END("did not rise"),
    /** The end of a session also counts the records that were still on their way to it. */
    COUNTED_UNSENT("never sent"),
    /** A new leader reads the state without its due times. */
    FORGOTTEN_DELAY("before it is due"),
    NO_LEADER_EPOCH("was accepted"),
    NO_INCARNATION("is lost");

    /** Part of the message of the violation that it causes. */
    final String symptom;

    Mistake(String symptom) {
        this.symptom = symptom;
    }
}
