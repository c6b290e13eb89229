//! Test only: runs the examples inside this test program, which links DataFusion anyway.

#![expect(dead_code, reason = "the test calls what each `main` calls")]

#[path = "../examples/one_question.rs"]
mod one_question;
#[path = "../examples/one_release.rs"]
mod one_release;

#[test]
fn the_examples_release_a_product_and_pay_once_for_a_question() {
    let folder = tempfile::tempdir().unwrap();
    let manifest = one_release::release(folder.path()).unwrap().manifest;
    assert!(manifest.product == "residents" && manifest.synthetic);
    let [first, second] = [(); 2].map(|()| one_question::ask(&folder.path().join("data")).unwrap());
    let [first, second] = [&first, &second].map(|it| it.split_once('\n').unwrap());
    assert_ne!(first.0, "charged: rho 0");
    assert_eq!(second, ("charged: rho 0", first.1));
    assert!(first.1.contains("people"), "{}", first.1);
}
