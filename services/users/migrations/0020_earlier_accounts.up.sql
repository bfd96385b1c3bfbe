-- A migration of its own, so that shoppers do not wait for it: the previous one locks users until its commit.
INSERT INTO user_changes (id) SELECT id FROM users WHERE NOT is_guest AND deleted_at IS NULL ON CONFLICT DO NOTHING;
