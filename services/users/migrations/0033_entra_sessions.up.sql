-- online: batches of identities by user_id
-- A guest of a Microsoft Entra tenant could open a staff account without its password, so such accounts log in again.
UPDATE refresh_tokens SET revoked_at = now() WHERE revoked_at IS NULL AND user_id = ANY (ARRAY(
    SELECT u.id FROM identities l JOIN users u ON u.id = l.user_id
    WHERE (u.role = 'admin' OR u.staff_role_id IS NOT NULL)
        AND l.issuer ~ '^https://([^/]+\.)?(microsoftonline\.(com|us|cn)|chinacloudapi\.cn|windows\.net|ciamlogin\.com)/'));
