//! The reviews of Judge.me and Product Reviews.

use products_client::reviews::ReviewStatus::{Pending, Published, Rejected};

use super::*;

#[test]
fn both_exports_give_the_same_review_and_an_unrated_one_is_skipped() {
    let all = records(export("reviews"));
    let [Record::Review(warm), Record::Review(small), Record::Review(spam)] = &all[..] else { panic!("{all:?}") };
    assert_eq!([warm.status, small.status, spam.status], [Published, Pending, Rejected]);
    assert_eq!((warm.text.as_str(), warm.reply.as_deref()), ("Warm\n\nSoft, and schön.", Some("Thank you!")));
    assert_eq!(issues(export("reviews"), Skipped), [5, 6].map(|line| (line, IssueCode::MissingValue)));
    let old = "product_handle;state;rating;title;author;email;location;body;reply;created_at;replied_at\n\
               cap;Published;5,0;Warm;Jörg M.;joerg@example.com;;<p>Soft, and schön.</p>;Thank you!;25.07.2024 12:58:03;\n";
    assert_eq!(records(old), all[..1]);
    assert_eq!(issues(old.replace("5,0", "10"), Refused), [(2, IssueCode::InvalidValue)]);
}

#[test]
fn a_review_keeps_its_label_when_rows_are_sorted_or_edited() {
    let text = export("reviews");
    let lines: Vec<&str> = text.lines().collect();
    let file = open([lines[0], lines[2], &lines[1].replace("Warm", "Cold"), ""].join("\n"));
    let labels: Vec<_> = file.entries().map(|entry| entry.label).collect();
    assert_eq!(labels, ["cap, 2024-07-25, Jörg M. (2)", "cap, 2024-07-25, Jörg M."]);
}
