/* SPDX-License-Identifier: Apache-2.0 */
/** What a node has to say in the verdict of the console and the command line. */
package io.sluice.node.notice;
