-- ORDERS_READ no longer includes the reports. Every role keeps them, except a built-in one that was never changed.
UPDATE staff_roles SET permissions = array_append(permissions, 'REPORTS_READ')
WHERE 'ORDERS_READ' = ANY (permissions) AND 'REPORTS_READ' <> ALL (permissions) AND (id, name, permissions) NOT IN (
    ('019b5a00-0000-7000-8000-000000000001', 'Fulfilment', '{CATALOGUE_READ,ORDERS_READ,ORDERS_WRITE}'),
    ('019b5a00-0000-7000-8000-000000000003', 'Customer service',
        '{CATALOGUE_READ,ORDERS_READ,ORDERS_WRITE,REFUNDS_READ,REFUNDS_WRITE,CUSTOMERS_READ,CUSTOMERS_WRITE,DISCOUNTS_READ}'));

-- The default also covers the keys that 0.6.0 creates during the upgrade.
ALTER TABLE api_keys ADD COLUMN predates_reports boolean NOT NULL DEFAULT true;
COMMENT ON COLUMN api_keys.predates_reports IS 'Whether the key was created while ORDERS_READ included REPORTS_READ';
