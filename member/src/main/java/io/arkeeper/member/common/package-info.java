/**
 * Small classes that many packages use, and that depend on no other package of the member.
 */
package io.arkeeper.member.common;
