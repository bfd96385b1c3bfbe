DELETE FROM translations WHERE id LIKE 'post:%';
DROP TABLE posts;
