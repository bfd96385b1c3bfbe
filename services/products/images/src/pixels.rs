//! Decoded images: reading, scaling and encoding.

use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::PngEncoder;
use image::metadata::Orientation;
use image::{DynamicImage, ImageBuffer, ImageDecoder, ImageEncoder, ImageFormat, ImageReader, Pixel, Rgba};
use pic_scale_safe::{
    ImageSize, ResamplingFunction, premultiply_rgba8, resize_rgb8, resize_rgba8, unpremultiply_rgba8,
};

use crate::{Encoded, Error, Format, MAX_MEGAPIXELS, MAX_SOURCE_SIDE};

const JPEG_QUALITY: u8 = 82;

/// A decoded image, not yet rotated.
pub struct Pixels {
    image: DynamicImage,
    orientation: Orientation,
    /// Kept, or the wide-gamut photos of phones would look pale.
    colour_profile: Option<Vec<u8>>,
    pub has_exif: bool,
}

impl Pixels {
    /// Returns `None` for a format without a decoder.
    pub fn decode(bytes: &[u8], format: Format) -> Result<Option<Pixels>, Error> {
        let format = match format {
            Format::Png => ImageFormat::Png,
            Format::Jpeg => ImageFormat::Jpeg,
            Format::WebP => ImageFormat::WebP,
            Format::Gif => ImageFormat::Gif,
            Format::Avif => return avif_sizes(bytes).try_for_each(|size| check_size(size, 0)).map(|()| None),
        };
        let mut decoder = ImageReader::with_format(Cursor::new(bytes), format).into_decoder()?;
        check_size(decoder.dimensions(), decoder.total_bytes())?;
        // Decoding converts CMYK and grey to RGB, which their profiles do not describe.
        let is_rgb = |profile: &Vec<u8>| profile.get(16..20) == Some(b"RGB ");
        Ok(Some(Pixels {
            orientation: decoder.orientation()?,
            colour_profile: decoder.icc_profile()?.filter(is_rgb),
            has_exif: decoder.exif_metadata()?.is_some(),
            image: DynamicImage::from_decoder(decoder)?,
        }))
    }

    pub fn longest_side(&self) -> u32 {
        self.image.width().max(self.image.height())
    }

    /// Scales down to at most `side` pixels, rotates and encodes.
    pub fn encode(self, side: u32) -> Result<Encoded, Error> {
        let size = fit(self.image.width(), self.image.height(), side);
        let mut image = if self.image.color().has_alpha() {
            let mut rgba = self.image.into_rgba8();
            let is_opaque = rgba.pixels().all(|pixel| pixel[3] == u8::MAX);
            if rgba.dimensions() != size {
                // Otherwise the colour of transparent pixels would show at their edges.
                premultiply_rgba8(&mut rgba);
                rgba = scale(&rgba, size, resize_rgba8)?;
                // The filter overshoots at hard edges, and a colour above its alpha is not converted back correctly.
                for Rgba([red, green, blue, alpha]) in rgba.pixels_mut() {
                    [red, green, blue].into_iter().for_each(|colour| *colour = (*colour).min(*alpha));
                }
                unpremultiply_rgba8(&mut rgba);
            }
            let scaled = DynamicImage::from(rgba);
            if is_opaque { scaled.into_rgb8().into() } else { scaled }
        } else {
            scale(&self.image.into_rgb8(), size, resize_rgb8)?.into()
        };
        image.apply_orientation(self.orientation);

        let mut bytes = Vec::new();
        let format = if image.color().has_alpha() {
            write(&image, self.colour_profile, PngEncoder::new(&mut bytes))?;
            Format::Png
        } else {
            write(&image, self.colour_profile, JpegEncoder::new_with_quality(&mut bytes, JPEG_QUALITY))?;
            Format::Jpeg
        };
        Ok(Encoded { format, bytes })
    }
}

fn check_size((width, height): (u32, u32), decoded_bytes: u64) -> Result<(), Error> {
    // Grey becomes RGB, so every pixel takes at least three bytes.
    let bytes_needed = decoded_bytes.max((u64::from(width) * u64::from(height)).saturating_mul(3));
    if width.max(height) > MAX_SOURCE_SIDE || bytes_needed > MAX_MEGAPIXELS * 3_000_000 {
        return Err(Error::TooManyPixels(width, height));
    }
    Ok(())
}

/// The sizes in the `ispe` boxes before an AVIF file's image data: four bytes of flags, the width and the height.
fn avif_sizes(bytes: &[u8]) -> impl Iterator<Item = (u32, u32)> {
    let header = bytes.windows(16).take_while(|window| !window.starts_with(b"mdat"));
    let number = |bytes: &[u8]| bytes.iter().fold(0, |number, &byte| (number << 8) | u32::from(byte));
    let boxes = header.filter(|window| window.starts_with(b"ispe\0\0\0\0"));
    boxes.map(move |window| (number(&window[8..12]), number(&window[12..])))
}

/// The size with the same aspect ratio whose longest side is at most `side`.
fn fit(width: u32, height: u32, side: u32) -> (u32, u32) {
    let factor = (f64::from(side) / f64::from(width.max(height))).min(1.0);
    let scaled = |length: u32| ((f64::from(length) * factor).round() as u32).max(1);
    (scaled(width), scaled(height))
}

type Resize = fn(&[u8], ImageSize, ImageSize, ResamplingFunction) -> Result<Vec<u8>, String>;

/// `resize` is the function for the pixel type `P`.
fn scale<P: Pixel<Subpixel = u8>>(
    source: &ImageBuffer<P, Vec<u8>>,
    (width, height): (u32, u32),
    resize: Resize,
) -> Result<ImageBuffer<P, Vec<u8>>, Error> {
    let size = |width: u32, height: u32| ImageSize::new(width as usize, height as usize);
    let (from, to) = (size(source.width(), source.height()), size(width, height));
    let scaled = resize(source, from, to, ResamplingFunction::Lanczos3).map_err(Error::Unreadable)?;
    ImageBuffer::from_raw(width, height, scaled).ok_or_else(|| Error::Unreadable("scaling failed".to_owned()))
}

fn write(image: &DynamicImage, colour_profile: Option<Vec<u8>>, mut encoder: impl ImageEncoder) -> Result<(), Error> {
    if let Some(profile) = colour_profile {
        encoder.set_icc_profile(profile).map_err(unreadable)?;
    }
    Ok(encoder.write_image(image.as_bytes(), image.width(), image.height(), image.color().into())?)
}

fn unreadable(error: impl std::error::Error) -> Error {
    Error::Unreadable(error.to_string())
}
