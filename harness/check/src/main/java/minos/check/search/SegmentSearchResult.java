package minos.check.search;

import java.util.List;

/**
 * The result of a search over a part of the events.
 *
 * @param result whether some order explains them
 * @param ends states that are possible after them; empty if no order explains them
 */
public record SegmentSearchResult(SearchResult result, List<ResumeState> ends) {}
