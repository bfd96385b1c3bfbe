-- The planner overrates the cost of folding names, and starts parallel workers for a search. Starting them takes longer
-- than the search, and takes cores from orders.
ALTER FUNCTION fold_text(text) PARALLEL RESTRICTED;
