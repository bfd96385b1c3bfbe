//! Image processing for products: recognises formats, applies EXIF rotation, scales down and encodes.
//!
//! The functions are CPU-bound and do no I/O. The largest accepted images need about 700 MB of memory.

mod format;
mod pixels;

pub use format::Format;
use pixels::Pixels;

/// Longest side of a stored image, in pixels.
pub const MAX_SIDE: u32 = 2048;
/// Images with more pixels are refused before they are decoded. Fits the 108-megapixel mode of phones.
pub const MAX_MEGAPIXELS: u64 = 110;
/// Longer images are refused: the resizer's tables grow with the length, however few pixels there are.
const MAX_SOURCE_SIDE: u32 = 30_000;
/// A larger file is encoded again even if it needs no other change.
pub const MAX_UNCHANGED_BYTES: usize = 700_000;

/// An encoded image.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Encoded {
    /// PNG if the image has transparent pixels, otherwise JPEG.
    pub format: Format,
    /// The file.
    pub bytes: Vec<u8>,
}

/// Why an image cannot be processed.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Decoding it would need too much memory.
    #[error(
        "the image has {0} x {1} pixels; the limit is {MAX_SOURCE_SIDE} per side and {MAX_MEGAPIXELS} megapixels, \
         or fewer with transparency or 16-bit colour"
    )]
    TooManyPixels(u32, u32),
    /// The file is damaged, or uses a feature that the decoder lacks.
    #[error("the image cannot be read: {0}")]
    Unreadable(String),
}

impl From<image::ImageError> for Error {
    fn from(error: image::ImageError) -> Error {
        Error::Unreadable(error.to_string())
    }
}

/// Prepares an image for storage: upright, at most [`MAX_SIDE`] pixels, and without EXIF data, which can name the
/// place where a photo was taken. Returns `None` if the file can be stored as it is, which AVIF always is.
pub fn normalize(bytes: &[u8], format: Format) -> Result<Option<Encoded>, Error> {
    let Some(pixels) = Pixels::decode(bytes, format)? else { return Ok(None) };
    let is_small = bytes.len() <= MAX_UNCHANGED_BYTES && pixels.longest_side() <= MAX_SIDE;
    if is_small && !pixels.has_exif && format != Format::Gif {
        return Ok(None);
    }
    pixels.encode(MAX_SIDE).map(Some)
}

/// A copy whose longest side is at most `side` pixels. Returns `None` if it would be no smaller than the original.
pub fn scale_down(bytes: &[u8], format: Format, side: u32) -> Result<Option<Encoded>, Error> {
    let Some(pixels) = Pixels::decode(bytes, format)?.filter(|pixels| pixels.longest_side() > side) else {
        return Ok(None);
    };
    Ok(Some(pixels.encode(side)?).filter(|smaller| smaller.bytes.len() < bytes.len()))
}

#[cfg(test)]
mod tests;
