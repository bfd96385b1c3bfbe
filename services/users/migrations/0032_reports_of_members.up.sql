-- online: batches of users by id
-- The account's version stays, because a restore compares it with that in the replaced shop.
UPDATE users u SET permissions = r.permissions FROM staff_roles r
WHERE r.id = u.staff_role_id AND u.permissions <> r.permissions
    AND u.id = ANY (ARRAY(SELECT id FROM users WHERE staff_role_id IS NOT NULL));
