//! Rules for stored images: accepted files, their names and their sizes.

use axum::body::Bytes;
use axum::http::StatusCode;
use product_images::{Encoded, Format, MAX_UNCHANGED_BYTES};
use products_client::{MAX_PICTURE_BYTES, NewPicture, PictureQuery, UPLOADS, is_upload_name, picture_too_large};
use service::Error;
use sha2::{Digest, Sha256};

/// The longest sides, in pixels, of the smaller copies that are served.
const SIZES: [u32; 4] = [200, 400, 800, 1200];

/// An image file with the name under which it is stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Upload {
    /// The SHA-256 of its bytes, and an extension.
    pub file: String,
    /// Its format.
    pub format: Format,
    /// Strong entity tag, with its quotes.
    pub etag: String,
    /// Its contents.
    pub bytes: Bytes,
}

impl Upload {
    /// Names a file.
    pub fn new(format: Format, bytes: Bytes) -> Upload {
        let hash = hex::encode(Sha256::digest(&bytes));
        Upload { file: format!("{hash}.{}", format.extension()), format, etag: format!("\"{hash}\""), bytes }
    }

    /// Checks an uploaded file's size and signature.
    ///
    /// Errors: 413 `picture_too_large`, 415 `unsupported_picture`, 422 if it is not in the declared format.
    pub fn parse(picture: NewPicture) -> Result<Upload, Error> {
        if picture.bytes.len() > MAX_PICTURE_BYTES {
            return Err(picture_too_large());
        }
        let Some(format) = Format::of_content_type(&picture.content_type) else {
            let message = "the content type must be image/png, image/jpeg, image/webp, image/gif or image/avif";
            return Err(Error::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "unsupported_picture", message));
        };
        if Format::of_file(&picture.bytes) != Some(format) {
            return Err(Error::invalid("content", "mismatch", format!("the file is not {}", format.content_type())));
        }
        Ok(Upload::new(format, picture.bytes))
    }

    /// The file to store: upright, scaled down and without EXIF data.
    pub fn normalized(&self) -> Result<Upload, product_images::Error> {
        let changed = product_images::normalize(&self.bytes, self.format)?;
        Ok(changed.map_or_else(|| self.clone(), |Encoded { format, bytes }| Upload::new(format, bytes.into())))
    }

    /// Like [`Upload::normalized`], but keeps a small, damaged file, as API clients may rely on.
    ///
    /// Errors: 413 `picture_too_large`, 422 if the file is damaged.
    pub fn accepted(self) -> Result<Upload, Error> {
        match self.normalized() {
            Ok(upload) => Ok(upload),
            Err(error @ product_images::Error::TooManyPixels(..)) => {
                Err(Error::new(StatusCode::PAYLOAD_TOO_LARGE, "picture_too_large", error.to_string()))
            }
            Err(_) if self.bytes.len() <= MAX_UNCHANGED_BYTES && self.format != Format::Gif => Ok(self),
            Err(error @ product_images::Error::Unreadable(_)) => {
                Err(Error::invalid("content", "unreadable", error.to_string()))
            }
        }
    }
}

/// The storage location of an image.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Content {
    /// In its row.
    Bytes(Bytes),
    /// In the object of this name.
    Object(String),
}

impl Content {
    /// The values of the columns `bytes` and `object`.
    pub fn columns(&self) -> (Option<&[u8]>, Option<&str>) {
        match self {
            Content::Bytes(bytes) => (Some(bytes), None),
            Content::Object(name) => (None, Some(name)),
        }
    }
}

/// Names a new object by its checksum. No name is used twice, so no deletion can hit a later upload of the same bytes.
pub fn object_name(bytes: &[u8]) -> String {
    format!("{}-{}", hex::encode(Sha256::digest(bytes)), uuid::Uuid::new_v4().simple())
}

/// Whether an object still has the bytes that it was named for.
pub fn is_intact(name: &str, bytes: &[u8]) -> bool {
    name.starts_with(&hex::encode(Sha256::digest(bytes)))
}

/// The size to serve; `None` for the full image.
pub fn size(file: &str, query: PictureQuery) -> Option<u32> {
    let wanted = query.size.filter(|_| is_upload_name(file))?;
    SIZES.into_iter().find(|size| *size >= wanted)
}

/// The distinct file names of the uploads among image URLs, sorted so that all writers lock them in one order.
///
/// Errors: 422 for a malformed path under [`UPLOADS`].
pub fn uploads<'a>(addresses: impl IntoIterator<Item = &'a str>) -> Result<Vec<String>, Error> {
    let mut files = Vec::new();
    for file in addresses.into_iter().filter_map(|address| address.strip_prefix(UPLOADS)) {
        if !is_upload_name(file) {
            return Err(no_upload());
        }
        files.push(file.to_owned());
    }
    files.sort_unstable();
    files.dedup();
    Ok(files)
}

/// 404.
pub fn no_picture() -> Error {
    Error::not_found("picture_not_found", "image not found")
}

/// 422.
pub fn no_upload() -> Error {
    Error::invalid("images", "unknown", "there is no such uploaded image")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(content_type: &str, bytes: &[u8]) -> Result<Upload, Error> {
        let bytes = Bytes::copy_from_slice(bytes);
        Upload::parse(NewPicture { content_type: content_type.to_owned(), bytes })?.accepted()
    }

    #[test]
    fn supported_image_formats_are_accepted_and_set_the_file_extension() {
        let png = parse(" Image/PNG", b"\x89PNG\r\n\x1a\n...").unwrap();
        assert_eq!(png.format, Format::Png);
        assert!(is_upload_name(&png.file) && png.file.ends_with(".png"), "{}", png.file);
        assert!(parse("image/jpeg", b"\xff\xd8\xff\xe0").is_ok());
        assert!(parse("image/webp", b"RIFF....WEBPVP8 ").is_ok());
        assert!(parse("image/avif", b"\0\0\0 ftypavif").is_ok());
    }

    #[test]
    fn invalid_images_are_rejected() {
        let status = |content_type, bytes: &[u8]| parse(content_type, bytes).unwrap_err().status.as_u16();
        assert_eq!(status("image/svg+xml", b"<svg/>"), 415);
        assert_eq!(status("text/html", b"<html>"), 415);
        assert_eq!(status("image/png", b"<svg/>"), 422);
        assert_eq!(status("image/png", b"\xff\xd8\xff"), 422, "a JPEG is no PNG");
        assert_eq!(status("image/webp", b"RIFF"), 422);
        assert_eq!(status("image/png", b""), 422);
        assert_eq!(status("image/png", &vec![0; MAX_PICTURE_BYTES + 1]), 413);
        assert_eq!(status("image/jpeg", &b"\xff\xd8\xff".repeat(MAX_UNCHANGED_BYTES)), 422, "large and damaged");
        let avif = [&b"\0\0\0 ftypavifispe\0\0\0\0"[..], &10_600_u32.to_be_bytes(), &10_500_u32.to_be_bytes()].concat();
        let png = b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR\0\0\x29\x68\0\0\x29\x04\x08\0\0\0\0\xe0\xb5\xe8\x41\
            \0\0\0\0IDAT\x35\xaf\x06\x1e\0\0\0\0IEND\xae\x42\x60\x82";
        for (content_type, small_file) in [("image/avif", avif.as_slice()), ("image/png", png.as_slice())] {
            let error = parse(content_type, small_file).unwrap_err();
            assert_eq!(error.status.as_u16(), 413, "{content_type}");
            assert!(error.message.contains("10600 x 10500") && error.message.contains("110 megapixels"), "{error:?}");
        }
    }

    #[test]
    fn upload_urls_are_distinguished_from_other_urls() {
        let file = format!("{}.png", "a".repeat(64));
        let address = format!("{UPLOADS}{file}");
        let given = [address.as_str(), "/images/a.svg", "https://example.com/pictures/x.png", &address];
        assert_eq!(uploads(given).unwrap(), [file]);
        assert_eq!(uploads(["/pictures/../x"]).unwrap_err().code, "validation_failed");
    }
}
