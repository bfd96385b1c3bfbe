DELETE FROM user_changes;
