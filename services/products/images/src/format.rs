//! Accepted image formats and their signatures.

/// An accepted format. SVG is not accepted, because it can contain scripts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// PNG.
    Png,
    /// JPEG.
    Jpeg,
    /// WebP.
    WebP,
    /// GIF. Only its first frame is kept.
    Gif,
    /// AVIF. Decoding it needs a C library, so it is never changed.
    Avif,
}

impl Format {
    const ALL: [Format; 5] = [Format::Png, Format::Jpeg, Format::WebP, Format::Gif, Format::Avif];

    /// The format that the first bytes of a file show.
    pub fn of_file(bytes: &[u8]) -> Option<Format> {
        let has = |at: usize, signature: &[u8]| bytes.get(at..at + signature.len()) == Some(signature);
        Format::ALL.into_iter().find(|format| match format {
            Format::Png => has(0, b"\x89PNG\r\n\x1a\n"),
            Format::Jpeg => has(0, b"\xff\xd8\xff"),
            Format::WebP => has(0, b"RIFF") && has(8, b"WEBP"),
            Format::Gif => has(0, b"GIF87a") || has(0, b"GIF89a"),
            Format::Avif => has(4, b"ftypavif") || has(4, b"ftypavis"),
        })
    }

    /// The format with this media type, in any case.
    pub fn of_content_type(content_type: &str) -> Option<Format> {
        Format::ALL.into_iter().find(|format| format.content_type().eq_ignore_ascii_case(content_type.trim()))
    }

    /// The media type, such as `image/png`.
    pub fn content_type(self) -> &'static str {
        match self {
            Format::Png => "image/png",
            Format::Jpeg => "image/jpeg",
            Format::WebP => "image/webp",
            Format::Gif => "image/gif",
            Format::Avif => "image/avif",
        }
    }

    /// The file extension, without the dot.
    pub fn extension(self) -> &'static str {
        match self {
            Format::Png => "png",
            Format::Jpeg => "jpg",
            Format::WebP => "webp",
            Format::Gif => "gif",
            Format::Avif => "avif",
        }
    }
}
