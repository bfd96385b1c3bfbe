//! Shopify's orders.

use orders_client::imported::{ImportedPayment, OrderRecord};

use super::*;

fn orders(file: &str) -> Vec<OrderRecord> {
    records(file)
        .into_iter()
        .filter_map(|record| if let Record::Order(one) = record { Some(*one) } else { None })
        .collect()
}

#[test]
fn rows_become_orders_whose_amounts_add_up() {
    let file = export("orders");
    let [cancelled, with_tip, with_code] = &orders(&file)[..] else { panic!("not three orders") };
    assert_eq!(
        (cancelled.is_cancelled, cancelled.payment, cancelled.refunded.minor()),
        (true, ImportedPayment::Refunded, 1000)
    );
    assert_eq!((&cancelled.email, &cancelled.shipping_address), (&None, &None));
    assert_eq!((with_tip.tax_included, with_code.tax_included), (false, true));
    let amounts = [with_code.items[0].total, with_code.discount, with_code.shipping, with_code.tax, with_code.total];
    assert_eq!(amounts.map(|money| money.minor()), [2000, 320, 490, 538, 3370]);
    assert_eq!(with_code.discount_codes, ["WELCOME"]);
    assert_eq!(with_code.placed_at.to_rfc3339(), "2024-05-01T08:00:00+00:00");
    assert_eq!(issues(&file, Notice), []);
    assert_eq!(issues(file.replace("1210.80", "1100.00"), Notice), [(3, IssueCode::CheckValues)]);
}

#[test]
fn a_file_that_a_spreadsheet_saved_or_sorted_gives_the_same_orders() {
    let file = export("orders");
    let mut expected = orders(&file);
    assert_eq!(orders(&file.replace(' ', "\u{a0}")), expected);
    let german = file.replace(',', ";").replace('.', ",").replace(",com", ".com").replace("1210,80", "1.210,80 €");
    assert_eq!(orders(&german.replace("'02108", "2108").replace("5000000001001", "5E+12")), expected);
    for (first, second) in [
        ("01/05/2024 10:00", "20/05/2024 18:30"),
        ("5/1/24 10:00 AM", "5/20/24 6:30:00 PM"),
        ("01.05.2024 10:00", "20 May 2024 18:30"),
        ("45413.4166666667", "2024-05-20T16:30:00.000Z"),
    ] {
        let local = file.replace("2024-05-01 10:00:00 +0200", first).replace("2024-05-20 18:30:00 +0200", second);
        assert_eq!(orders(&local), expected, "{first}");
    }
    let lines: Vec<&str> = file.lines().collect();
    expected.iter_mut().for_each(|order| order.items.reverse());
    assert_eq!(orders(&[0, 1, 3, 5, 2, 4].map(|index| lines[index]).join("\n")), expected);
}

#[test]
fn one_unreadable_row_refuses_its_whole_order() {
    for (from, to, line, code) in [
        ("2024-05-01 10:00:00 +0200", "01/05/2024 10:00", 5, IssueCode::InvalidValue),
        ("Tip,2.50", "Tip,2. Mai", 4, IssueCode::InvalidValue),
        ("Ring twice", "Ring, twice", 3, IssueCode::CellCount),
        ("#1003", "1.00346E+12", 2, IssueCode::InvalidValue),
        (",refunded,", ",,", 2, IssueCode::MissingValue),
    ] {
        let file = export("orders").replace(from, to);
        assert_eq!((issues(&file, Refused), orders(&file).len()), (vec![(line, code)], 2), "{to}");
    }
    let namesakes = export("orders").replace("#1003", "#1002");
    assert_eq!(issues(&namesakes, Refused), [(3, IssueCode::DuplicateRecord)]);
    assert_eq!(open(namesakes).entry(0).total.unwrap().minor(), 1000);
}

#[test]
fn an_order_that_is_cut_off_is_refused() {
    let file = export("orders");
    let last_row = file.rfind("#1001").unwrap();
    for length in [last_row - 200, last_row - 5, last_row, last_row + 3, last_row + 72, file.len() - 2] {
        assert_eq!(orders(&file[..length]).len(), 2, "{length}");
        assert_ne!(issues(&file[..length], Refused), []);
    }
}

#[test]
fn filled_down_cells_item_discounts_and_duties_count_once() {
    let file = "Name,Financial Status,Total,Duties,Created at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem discount\n\
                7,paid,30,4,2024-05-01,2,Cap,10,3\n7,paid,30,4,2024-05-01,1,Hat,9,0\n";
    let order = &orders(file)[0];
    assert_eq!((order.items.len(), order.discount.minor(), issues(file, Notice)), (3, 300, vec![]));
}

#[test]
fn a_sale_has_the_taxes_that_the_file_states() {
    for (written, expected) in [
        ("VAT 19%,5.38,,", "VAT=19"),
        ("GST 5%,1.60,QST 9.975%,3.78", "GST=5 QST=9.975"),
        ("GST 5%,5.38,PST 7%,0.00", "GST=5"),
        ("\"MwSt. (7,7 %)\",5.38,,", "MwSt.=7.7"),
        ("MwSt.19%,5.38,,", "MwSt.=19"),
        ("20% VAT,5.00,20% VAT,0.38", "VAT=20"),
        ("Tax 7.000000000000001%,5.38,,", "Tax=7"),
        ("GST 5%,1.60,Levy,3.78", ""),
        ("VAT 190%,5.38,,", ""),
    ] {
        let sale = open(export("orders").replace("VAT 19%,5.38,,", written)).entry(2).sale.unwrap();
        let taxes = Vec::from_iter(sale.taxes.iter().map(|tax| format!("{}={}", tax.name, tax.percent)));
        assert_eq!(taxes.join(" "), expected, "{written}");
    }
}

#[test]
fn goods_without_a_shipping_address_were_collected() {
    let file = "Name,Financial Status,Total,Created at,Lineitem quantity,Lineitem name,Lineitem price,\
                Lineitem requires shipping,Billing Country,Shipping Country\n\
                1,paid,9,2024-05-01,1,Hat,9,true,GB,\n2,paid,9,2024-05-01,1,Hat,9,true,GB,GB\n\
                3,paid,9,2024-05-01,1,E-book,9,false,GB,\n";
    let pickups = |file: &str| Vec::from_iter(open(file).entries().map(|entry| entry.sale.unwrap().pickup));
    assert_eq!(pickups(file), [true, false, false]);
    assert_eq!(pickups(&file.replace("Shipping Country", "Other")), [false; 3]);
}

#[test]
fn note_attributes_follow_the_note() {
    let all = records(export("orders").replace("Ring twice,,", "Ring twice,\"Gift: yes\nDelivery: Monday\","));
    let Record::Order(order) = &all[1] else { panic!("no order") };
    assert_eq!(order.note.as_deref(), Some("Ring twice\n\nGift: yes\nDelivery: Monday"));
}
