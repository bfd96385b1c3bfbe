//! Shopify's customers.

use orders_client::imported::CustomerRecord;

use super::*;

fn customers(file: &str) -> Vec<CustomerRecord> {
    records(file)
        .into_iter()
        .filter_map(|record| if let Record::Customer(one) = record { Some(*one) } else { None })
        .collect()
}

#[test]
fn old_and_new_headings_give_the_same_customer() {
    let new = customers(&export("customers"));
    let old = "First Name,Last Name,Email,Address1,Address2,City,Province,Province Code,Country,Zip,Phone,Accepts Marketing,Tags,Note\n\
               Ada,Example,ada@example.com,1 Example Street,Flat 2,Boston,Massachusetts,MA,United States,2108,+16175550100,TRUE,\"vip,tea\",Prefers email\n";
    assert_eq!(customers(old), [CustomerRecord { source_id: None, ..new[0].clone() }]);
    let address = &new[0].addresses[0];
    assert_eq!([&address.full_name, &address.postal_code, &address.country_code], ["Ada Example", "02108", "US"]);
    assert_eq!((new[0].newsletter_consent, new[1].newsletter_consent), (Some(true), Some(false)));
    assert_eq!((new[1].addresses.len(), new[2].source_id.as_deref()), (0, Some("7000000000103")));
}

#[test]
fn rounded_numbers_and_unclear_consent_are_not_imported() {
    let file = "Customer ID,Email,Phone,Accepts Email Marketing\n7.1E+12,a@example.com,4.9E+11,\n\
                7100000000000,b@example.com,-654,\n7.1E+12,,,no\n1,c@example.com,,perhaps\n";
    let bare = |email: &str| CustomerRecord { email: Some(email.to_owned()), ..CustomerRecord::default() };
    assert_eq!(customers(file), ["a@example.com", "b@example.com"].map(bare));
    assert_eq!((issues(file, Notice).len(), open(file).issues.len()), (2, 1));
    assert_eq!(issues(file, Refused), [(4, IssueCode::InvalidValue), (5, IssueCode::InvalidValue)]);
}

#[test]
fn a_phone_number_alone_identifies_a_customer() {
    let file = "First Name,Last Name,Email,Phone\nCy,,,+16175550101\nDi,,,+16175550102\nEd,,,\n";
    let phones: Vec<_> = customers(file).into_iter().filter_map(|one| one.phone).collect();
    assert_eq!(phones, ["+16175550101", "+16175550102"]);
    assert_eq!(issues(file, Skipped), [(4, IssueCode::MissingValue)]);
}
