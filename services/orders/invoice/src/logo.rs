//! The shop's logo, in the form in which a PDF embeds it.

use image::{DynamicImage, ImageError, Rgba};

use crate::pdf::deflate;

/// Longest side of a logo, in pixels.
const MAX_SIDE: u32 = 600;

/// A logo on a white background.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Logo {
    /// Width in pixels.
    pub width: u32,
    /// Height in pixels.
    pub height: u32,
    /// The rows of 8-bit RGB pixels, compressed with zlib.
    pub pixels: Vec<u8>,
}

impl Logo {
    /// Converts a PNG, JPEG, WebP or GIF file. This blocks.
    pub fn from_file(bytes: &[u8]) -> Result<Logo, ImageError> {
        let mut pixels = image::load_from_memory(bytes)?.into_rgba8();
        // Before scaling, which would mix in the colour of transparent pixels.
        for pixel in pixels.pixels_mut() {
            let alpha = u16::from(pixel[3]);
            *pixel = Rgba(pixel.0.map(|value| 255 - (u16::from(255 - value) * alpha / 255) as u8));
        }
        let mut image = DynamicImage::from(DynamicImage::from(pixels).into_rgb8());
        if image.width().max(image.height()) > MAX_SIDE {
            image = image.thumbnail(MAX_SIDE, MAX_SIDE);
        }
        Ok(Logo { width: image.width(), height: image.height(), pixels: deflate(image.as_bytes()) })
    }
}
