-- online: batches of orders by id
UPDATE customer_users u SET checkout_consent_at = greatest(checkout_consent_at, latest)
FROM (SELECT user_id, max(newsletter_consent_at) AS latest FROM orders WHERE newsletter_consent_at IS NOT NULL GROUP BY user_id) AS given
WHERE u.user_id = given.user_id;
