DROP TRIGGER refunds_revise_disputes ON refunds;
DROP TABLE provider_polls, unshipped_orders;
