//! Tests of rotation, scaling and limits, on generated images.

use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::{DynamicImage, GenericImageView, ImageEncoder, ImageFormat, Rgb, RgbImage, Rgba, RgbaImage};

use super::*;

/// A JPEG whose stored top left quarter is red, with an EXIF orientation.
fn photo(width: u32, height: u32, orientation: u8) -> Vec<u8> {
    let colour = |x, y| Rgb(if x < width / 2 && y < height / 2 { [255, 0, 0] } else { [0, 0, 255] });
    let image = RgbImage::from_fn(width, height, colour);
    let mut bytes = Vec::new();
    let mut encoder = JpegEncoder::new(&mut bytes);
    let exif = [b"MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0", &[orientation][..], &[0; 6]].concat();
    encoder.set_exif_metadata(exif).unwrap();
    encoder.set_icc_profile([&[0; 16][..], b"RGB wide gamut"].concat()).unwrap();
    encoder.encode_image(&image).unwrap();
    bytes
}

fn file(image: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    image.into().write_to(&mut bytes, format).unwrap();
    bytes.into_inner()
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

#[test]
fn every_exif_orientation_is_applied() {
    let expected = [(0, 0), (1, 0), (1, 1), (0, 1), (0, 0), (1, 0), (1, 1), (0, 1)];
    for (orientation, (right, bottom)) in (1..).zip(expected) {
        let stored = normalize(&photo(64, 32, orientation), Format::Jpeg).unwrap().unwrap();
        let image = image::load_from_memory(&stored.bytes).unwrap();
        let (width, height) = image.dimensions();
        assert_eq!((width, height), if orientation < 5 { (64, 32) } else { (32, 64) });
        let Rgba([red, _, blue, _]) = image.get_pixel(width / 4 + right * width / 2, height / 4 + bottom * height / 2);
        assert!(red > 200 && blue < 50, "orientation {orientation}");
    }
}

#[test]
fn a_large_photo_is_scaled_down_and_keeps_its_colour_profile_but_no_exif() {
    let original = photo(4000, 250, 6);
    let stored = normalize(&original, Format::Jpeg).unwrap().unwrap();
    assert_eq!(image::load_from_memory(&stored.bytes).unwrap().dimensions(), (128, 2048));
    assert!(contains(&original, b"Exif") && !contains(&stored.bytes, b"Exif"));
    assert!(contains(&stored.bytes, b"wide gamut"));
    let small = scale_down(&stored.bytes, stored.format, 400).unwrap().unwrap();
    assert_eq!(image::load_from_memory(&small.bytes).unwrap().dimensions(), (25, 400));
    assert_eq!(scale_down(&small.bytes, small.format, 800).unwrap(), None);
}

#[test]
fn transparency_is_kept_without_dark_edges() {
    let logo = RgbaImage::from_fn(3000, 1, |x, _| Rgba(if x < 1501 { [255; 4] } else { [0; 4] }));
    let stored = normalize(&file(logo, ImageFormat::Png), Format::Png).unwrap().unwrap();
    let image = image::load_from_memory(&stored.bytes).unwrap().into_rgba8();
    assert_eq!((stored.format, image.dimensions(), image.get_pixel(2047, 0)[3]), (Format::Png, (2048, 1), 0));
    assert!(image.pixels().all(|pixel| pixel[3] < 16 || pixel[0] > 240));
}

#[test]
fn hard_edges_in_a_translucent_image_get_no_dark_specks() {
    let is_white = |x: u32| x % 64 < 33;
    let stripes =
        RgbaImage::from_fn(4096, 1, |x, _| Rgba(if is_white(x) { [255, 255, 255, 250] } else { [0, 0, 0, 250] }));
    let stored = normalize(&file(stripes, ImageFormat::Png), Format::Png).unwrap().unwrap();
    let image = image::load_from_memory(&stored.bytes).unwrap().into_rgba8();
    for (x, _, pixel) in image.enumerate_pixels().filter(|(x, ..)| is_white(2 * x) && is_white(2 * x + 1)) {
        assert!(pixel[0] > 200, "{x}: {pixel:?}");
    }
}

#[test]
fn small_files_stay_unchanged_and_gif_is_converted() {
    let image = RgbaImage::from_pixel(8, 8, Rgba([255; 4]));
    for format in [ImageFormat::Png, ImageFormat::WebP] {
        let bytes = file(image.clone(), format);
        assert_eq!(normalize(&bytes, Format::of_file(&bytes).unwrap()).unwrap(), None);
    }
    assert_eq!(normalize(b"\0\0\0 ftypavif", Format::Avif).unwrap(), None);
    assert_eq!(normalize(&file(image, ImageFormat::Gif), Format::Gif).unwrap().unwrap().format, Format::Jpeg);
}

#[test]
fn too_many_pixels_are_refused_before_decoding() {
    let mut bytes = photo(8, 8, 1);
    let frame = bytes.windows(2).position(|marker| marker == b"\xff\xc0").unwrap();
    bytes[frame + 5..frame + 9].copy_from_slice(&[0x4e, 0x20, 0x4e, 0x20]);
    let error = normalize(&bytes, Format::Jpeg).unwrap_err().to_string();
    assert!(error.contains("20000 x 20000 pixels") && error.contains("110 megapixels"), "{error}");
    let thin = file(RgbImage::new(30_001, 1), ImageFormat::Png);
    assert!(matches!(normalize(&thin, Format::Png), Err(Error::TooManyPixels(30_001, 1))));
    assert!(matches!(normalize(b"\x89PNG\r\n\x1a\n...", Format::Png), Err(Error::Unreadable(_))));
}
