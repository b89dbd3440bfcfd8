/**
 * Classes that brokers load for OAuth, Kerberos and company certificates. Every change here, even
 * of a line number, restarts the brokers that use them.
 */
package io.groundwork.login;
