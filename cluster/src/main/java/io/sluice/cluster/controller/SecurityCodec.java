/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.Controller.AclsDeleted;
import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.cluster.metadata.MetadataCodec;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.security.acl.Acl;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.user.ScramCredential;
import java.util.List;

/**
 * The fields of the security requests in {@link ControllerCodec}, and of their answers:
 *
 * <pre>
 *  19 CreateAcls    list of acl           outcome
 *  20 DeleteAcls    list of aclFilter     outcome, list of (list of acl)
 *  21 AlterUsers    list of userChange    list of outcome
 *  22 AlterQuotas   list of quota         outcome
 *  23 LogOut        {@link Identity},     outcome
 *                   i64 session id, i64 nowMs
 *  18 Revoke        {@link SubjectId},    outcome
 *                   i64 nowMs, i64 lifetimeMs, i32 max
 *
 *   userChange      string user, then i8 0 and i8 mechanism to delete, or i8 1 and the credential
 * </pre>
 */
final class SecurityCodec {
    private SecurityCodec() {}

    static void write(ByteWriter out, ControllerRequest.SecurityRequest<?> request) {
        if (request instanceof ControllerRequest.CreateAcls create) {
            writeAcls(out, create.acls());
        } else if (request instanceof ControllerRequest.DeleteAcls delete) {
            out.list(delete.filters(), (to, filter) -> filter.write(to));
        } else if (request instanceof ControllerRequest.AlterUsers alter) {
            out.list(alter.changes(), SecurityCodec::write);
        } else if (request instanceof ControllerRequest.AlterQuotas alter) {
            out.list(alter.changes(), MetadataCodec::quota);
        } else if (request instanceof ControllerRequest.LogOut logOut) {
            logOut.session().write(out);
            out.i64(logOut.session().sessionId()).i64(logOut.nowMs());
        } else if (request instanceof ControllerRequest.Revoke revoke) {
            revoke.subject().write(out);
            out.i64(revoke.nowMs()).i64(revoke.lifetimeMs()).i32(revoke.max());
        }
    }

    static ControllerRequest.Revoke revoke(ByteReader in) {
        return new ControllerRequest.Revoke(SubjectId.read(in), in.i64(), in.i64(), in.i32());
    }

    static ControllerRequest.LogOut logOut(ByteReader in) {
        return new ControllerRequest.LogOut(Identity.read(in).withSession(in.i64()), in.i64());
    }

    static void write(ByteWriter out, AclsDeleted deleted) {
        ControllerCodec.write(out, deleted.outcome());
        out.list(deleted.byFilter(), SecurityCodec::writeAcls);
    }

    static AclsDeleted aclsDeleted(ByteReader in) {
        return new AclsDeleted(ControllerCodec.outcome(in), in.list(each -> each.list(MetadataCodec::acl)));
    }

    private static void write(ByteWriter out, UserChange change) {
        out.string(change.user());
        if (change.credential() == null) {
            out.i8(0).i8(change.mechanism().code());
        } else {
            change.credential().write(out.i8(1));
        }
    }

    static UserChange userChange(ByteReader in) {
        String user = in.string();
        return in.i8() == 0
                ? UserChange.delete(user, ScramCredential.readMechanism(in))
                : UserChange.set(user, ScramCredential.read(in));
    }

    private static void writeAcls(ByteWriter out, List<Acl> acls) {
        out.list(acls, (to, acl) -> acl.write(to));
    }
}
