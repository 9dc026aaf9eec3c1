/** The back end whose clusters run in real time. */
package hunt.realtime;
