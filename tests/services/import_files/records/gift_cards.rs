//! Shopify's gift cards.

use super::*;

#[test]
fn both_sets_of_headings_give_the_same_card() {
    let all = records(export("gift_cards"));
    let state = |record: &Record| match record {
        Record::GiftCard(card, _) => (card.last_characters.clone(), card.balance.minor(), card.disabled, card.expired),
        other => panic!("{other:?}"),
    };
    let expected = [
        ("A1B2", 123_050, false, false),
        ("0123", 2000, false, false),
        ("E5F6", 2000, true, false),
        ("G7H8", 500, false, true),
    ];
    assert_eq!(Vec::from_iter(all.iter().map(state)), expected.map(|it| (it.0.to_owned(), it.1, it.2, it.3)));
    assert_eq!(records(export("gift_cards").replace(",0123,", ",123,")), all);
    let new = "Id,Last Characters,Email,Recipient Email,Date Issued,Expires On,Initial Balance,Current Balance,Currency,Enabled?\n\
               500000000101,a1b2,buyer@example.com,joerg@example.com,2024-05-01,,1500.00,1230.50,EUR,TRUE\n";
    assert_eq!(records(new), all[..1]);
    for rounded in ["5E+11", "500000000000"] {
        assert_eq!(issues(new.replace("500000000101", rounded), Refused), [(2, IssueCode::InvalidValue)]);
    }
}
