/** What all fault searches share: the schedule and its file, replay, and the shrinker. Cases may use it. */
package search;
