/**
 * What administrators order when a member or its ensemble is broken: check, resync, recovery, restore, and the fence against a replaced pod. An order is accepted while the member runs, and carried out at its next start.
 */
package io.arkeeper.member.repair;
