// SPDX-License-Identifier: Apache-2.0
/** What the user may do, so that pages offer nothing that the node would refuse. */
import { samples } from './samples.js';

/**
 * @param {string} operation as in an ACL, such as READ
 * @param {{ operations?: string[] } | null} [resource] a topic, a group, or the session for the cluster; it lists no operations if all are allowed
 */
export const may = (operation, resource) => resource?.operations?.includes(operation) ?? true;

/** Whether lists may be incomplete for this user. */
export const isRestricted = () => Boolean(samples.session?.operations);

/** The node does not reveal whether a hidden resource exists. @param {string} kind @param {string} name */
export const notFound = (kind, name) => `The ${kind} "${name}" does not exist${isRestricted() ? ', or you have no rights on it' : ''}.`;
