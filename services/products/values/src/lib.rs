//! Rules for single values, which the catalogue and the files imported into it both follow.

pub mod html;
pub mod limits;
pub mod number;
pub mod slug;
