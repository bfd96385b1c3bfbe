//! The theme's font files. They are few and small, so the database holds them. Every write holds the settings' lock.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use database::{Connection, Transaction};
use service::Error;
use shop_settings::{FontFile, Theme, UploadedFont, rules};

const MAX_FONTS: i64 = 100;

database::statements! {
    FONT = "SELECT content FROM fonts WHERE file = $1";
    COUNT_FONTS = "SELECT count(*) FROM fonts";
    SAVE_FONT = "INSERT INTO fonts (file, content) VALUES (encode(sha256($1), 'hex') || $2::text, $1)
        ON CONFLICT (file) DO UPDATE SET used_at = now() RETURNING file";
    KEEP_FONT = "UPDATE fonts SET used_at = now() WHERE file = $1";
    /// Any mention keeps a font, also in custom CSS.
    KEEP_USED_FONTS = "UPDATE fonts SET used_at = now()
        WHERE strpos((SELECT settings::text FROM shop_settings WHERE latest FOR UPDATE), file) > 0";
    DELETE_UNUSED_FONTS = "DELETE FROM fonts WHERE used_at < now() - interval '1 day'";
}

/// Returns a font's bytes and extension, if its header has a known signature and states the file's length.
pub fn decode(font: &FontFile) -> Result<(Vec<u8>, &'static str), Error> {
    let invalid = || Error::invalid("content_base64", "invalid", "must be a complete WOFF2 or WOFF file in Base64");
    let bytes = STANDARD.decode(&font.content_base64).map_err(|_| invalid())?;
    let is_complete = bytes.len() >= 48 && bytes[8..12] == (bytes.len() as u32).to_be_bytes();
    match bytes.first_chunk::<4>().filter(|_| is_complete) {
        Some(b"wOF2") => Ok((bytes, ".woff2")),
        Some(b"wOFF") => Ok((bytes, ".woff")),
        _ => Err(invalid()),
    }
}

pub async fn save(tx: &Transaction, bytes: Vec<u8>, extension: &str) -> Result<UploadedFont, Error> {
    super::repository::lock(tx).await?;
    let file: String = tx.query_one(SAVE_FONT, &[&bytes, &extension]).await?.get(0);
    if tx.query_one(COUNT_FONTS, &[]).await?.get::<_, i64>(0) > MAX_FONTS {
        let message = format!("the shop stores up to {MAX_FONTS} fonts; unused ones are deleted after a day");
        return Err(Error::invalid("content_base64", "too_many", message));
    }
    Ok(UploadedFont { url: format!("/fonts/{file}") })
}

pub async fn read(db: &Connection, file: &str) -> Result<FontFile, Error> {
    let is_name = rules::font_file(&format!("/fonts/{file}")).is_some();
    let row = if is_name { db.query_opt(FONT, &[&file]).await? } else { None };
    let row = row.ok_or_else(|| Error::not_found("not_found", "font not found"))?;
    Ok(FontFile { content_base64: STANDARD.encode(row.get::<_, &[u8]>(0)) })
}

/// Refuses a theme's new font unless it is stored.
pub async fn keep(tx: &Transaction, old: &Theme, new: &Theme) -> Result<(), Error> {
    for (url, role) in new.font_urls().into_iter().zip(["heading", "text", "bold"]) {
        let file = url.filter(|_| !old.font_urls().contains(&url)).and_then(rules::font_file);
        if file.is_some() && tx.execute(KEEP_FONT, &[&file]).await? == 0 {
            return Err(Error::invalid(format!("theme.{role}_font_url"), "invalid", "no such font; upload it again"));
        }
    }
    Ok(())
}

pub async fn delete_unused(tx: &Transaction) -> Result<(), Error> {
    tx.execute(KEEP_USED_FONTS, &[]).await?;
    tx.execute(DELETE_UNUSED_FONTS, &[]).await?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_font_needs_its_signature_and_its_declared_length() {
        let format = |signature: &[u8], declared: u32, length: usize| {
            let mut bytes = [signature, b"OTTO", &declared.to_be_bytes()].concat();
            bytes.resize(length, 0);
            decode(&FontFile { content_base64: STANDARD.encode(bytes) }).ok().map(|(_, extension)| extension)
        };
        assert_eq!([format(b"wOF2", 60, 60), format(b"wOFF", 60, 60)], [Some(".woff2"), Some(".woff")]);
        assert_eq!([format(b"<svg", 60, 60), format(b"wOF2", 60, 59), format(b"wOF2", 60, 61)], [None; 3]);
        assert_eq!([format(b"wOF2", 12, 12), format(b"wOF2", 0, 0)], [None; 2]);
    }
}
