package minos.check.search;

import java.util.List;

/**
 * The result of searching one segment.
 *
 * @param result whether the segment is linearizable
 * @param endStates the possible end states; empty if it is not linearizable
 */
public record SegmentSearchResult(SearchResult result, List<ResumeState> endStates) {}
