/**
 * Classes that brokers load for OAuth, Kerberos and company certificates, and that brokers and
 * controllers load to refuse retired keys. Every change here, even of a line number, restarts the
 * members that use the class.
 */
package io.groundwork.login;
