-- online: batches of identities by user_id
-- Staff's links to Microsoft Entra must be proven again, by membership of the tenant or by the password. An account
-- without a password accepts an unproven link, so it loses the link, and a member's next login restores it.
MERGE INTO identities i USING (
    SELECT l.issuer, l.subject, u.password_hash FROM identities l JOIN users u ON u.id = l.user_id
    WHERE (u.role = 'admin' OR u.staff_role_id IS NOT NULL)
        AND l.issuer ~ '^https://([^/]+\.)?(microsoftonline\.(com|us|cn)|chinacloudapi\.cn|windows\.net|ciamlogin\.com)/'
) staff ON (i.issuer, i.subject) = (staff.issuer, staff.subject)
WHEN MATCHED AND staff.password_hash = '' THEN DELETE
WHEN MATCHED THEN UPDATE SET is_proven = false;
