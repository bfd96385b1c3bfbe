DROP INDEX refunds_at_provider;
