//! Joins the PDFs of labels.

pub mod limits;

use hayro_write::pdf_writer::{self, Ref};
use hayro_write::{ChunkSettings, ExtractionQuery};
use service::Error;

/// A stored PDF.
pub struct File {
    pub order_number: String,
    pub bytes: Vec<u8>,
}

/// Returns one PDF with all pages, each in its own size. A single file is returned as it is, even if it is unreadable.
/// It gives up once the result is not `wanted` any more.
pub fn merge(mut files: Vec<File>, wanted: &dyn Fn() -> bool) -> Result<Vec<u8>, Error> {
    if files.len() == 1 {
        return Ok(files.swap_remove(0).bytes);
    }
    let (mut merged, mut next) = (pdf_writer::Pdf::new(), Ref::new(1));
    let (catalog, root, mut kids, mut total) = (next.bump(), next.bump(), Vec::new(), 0);
    for File { order_number, bytes } in files {
        if !wanted() {
            return Err(Error::unavailable("joining the labels took too long"));
        }
        let message = format!("the PDF of order {order_number} cannot be joined with others; print it alone");
        let unreadable = || Error::conflict("label_not_printable", message.clone());
        let source = limits::open(bytes).map_err(|_| unreadable())?;
        let queries = Vec::from_iter((0..source.pages().len()).map(ExtractionQuery::new_page));
        let copy = hayro_write::extract(&source, Box::new(|| next.bump()), ChunkSettings::default(), &queries);
        let copy = copy.map_err(|_| unreadable())?;
        let pages: Vec<Ref> = copy.root_refs.into_iter().collect::<Result<_, _>>().map_err(|_| unreadable())?;
        let count = i32::try_from(pages.len()).ok().filter(|count| *count > 0).ok_or_else(unreadable)?;
        merged.pages(copy.page_tree_parent_ref).parent(root).kids(pages).count(count);
        merged.extend(&copy.chunk);
        kids.push(copy.page_tree_parent_ref);
        total += count;
    }
    merged.pages(root).kids(kids).count(total);
    merged.catalog(catalog).pages(root);
    Ok(merged.finish())
}
